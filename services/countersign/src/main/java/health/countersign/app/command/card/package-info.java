/** The commands that read, write, export and erase cards, and that change a card's parties. */
package health.countersign.app.command.card;
