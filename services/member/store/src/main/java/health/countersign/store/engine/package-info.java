/** SQLite and PostgreSQL behind one {@code SqlSession}: connections, transactions and migrations. */
package health.countersign.store.engine;
