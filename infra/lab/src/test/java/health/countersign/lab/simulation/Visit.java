package health.countersign.lab.simulation;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A visit in the simulation's books, with the claims that bill it. */
final class Visit {

    final Person person;

    /** The treating provider, and the payer of the primary claims. */
    final Relationship relationship;

    final String number;
    final LocalDate day;
    final List<Claim> claims = new ArrayList<>();
    Optional<Authorization> authorization = Optional.empty();

    Visit(Person person, Relationship relationship, String number, LocalDate day) {
        this.person = person;
        this.relationship = relationship;
        this.number = number;
        this.day = day;
    }

    /** Returns the account that the provider keeps, with the claims to all payers. */
    Account account() {
        return new Account(this, claims);
    }

    /** Returns the account with only the claims that a member has a part in, or empty if there is no such claim. */
    Optional<Account> accountAt(String member) {
        List<Claim> readable = claims.stream()
                .filter(claim -> claim.relationship().includes(member))
                .toList();
        return readable.isEmpty() ? Optional.empty() : Optional.of(new Account(this, readable));
    }

    @Override
    public String toString() {
        return number;
    }
}
