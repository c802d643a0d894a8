/** SQLite and PostgreSQL behind one {@code SqlSession}: connections, transactions, the journal and migrations. */
package health.countersign.store.engine;
