package dev.myriarch.myrctl.remote;

import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.platform.gen.view.RolloutPageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lists rollouts; with host rollouts, unless the query names kinds. */
public final class RolloutPages {
    private static final Set<String> KIND_FILTERS =
            Set.of("kind", "hostPackage", "includeHostPackages");

    private RolloutPages() {}

    public static RolloutPageView get(RestClient server, List<Parameter> query) {
        List<Parameter> asked = new ArrayList<>(query);
        if (query.stream().noneMatch(each -> KIND_FILTERS.contains(each.name()))) {
            asked.add(new Parameter("includeHostPackages", "true"));
        }
        return server.get(RolloutPageView.LIST_ROLLOUTS, Map.of(), asked);
    }
}
