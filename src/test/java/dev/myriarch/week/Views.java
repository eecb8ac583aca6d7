package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the API shows of all agents and fleets at one moment. */
record Views(Value agents, Value fleets) {
    static Views read(Leader leader) {
        return new Views(leader.get("/agents"), leader.get("/fleets"));
    }

    /** Empty for an agent that an operator has deleted. */
    Optional<Value> agent(Host host) {
        return list(agents, "items").stream()
                .filter(each -> text(each, "hostname").equals(host.name()))
                .findFirst();
    }

    Value status(FleetId fleet) {
        return list(fleets, "items").stream()
                .filter(each -> FleetId.of(text(each, "fleet.name")) == fleet)
                .findFirst()
                .orElseThrow()
                .at("status");
    }

    Value revisionStatus(FleetId fleet) {
        return status(fleet).at("revisionStatus");
    }

    /**
     * The commands of the fleet's reason in their order, then that of its pin, unless it comes with
     * a warning of a conflict.
     */
    List<Advice> advice(FleetId fleet) {
        List<Advice> advice = new ArrayList<>(Advice.of(fleet, revisionStatus(fleet)));
        Value pin = status(fleet).at("pin");
        Value revert = pin.at("gitRevert");
        boolean warnsOfConflict =
                revert.at("warnings").textsOrEmpty().stream()
                        .anyMatch(each -> each.contains("conflict"));
        if (!text(pin, "gitCommand").isEmpty() && !warnsOfConflict) {
            advice.add(
                    new Advice(
                            fleet,
                            "git_revert",
                            text(revert, "text"),
                            text(pin, "gitCommand"),
                            revert.at("fleets").textsOrEmpty()));
        }
        return advice;
    }

    static boolean is(Value status, String flag) {
        return status.at(flag).equals(Value.of(true));
    }
}
