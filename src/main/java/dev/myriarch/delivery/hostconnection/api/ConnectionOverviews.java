package dev.myriarch.delivery.hostconnection.api;

import dev.myriarch.delivery.hostconnection.ConnectionRequest;
import dev.myriarch.delivery.hostconnection.ConnectionValues;
import dev.myriarch.delivery.hostconnection.Dependency;
import dev.myriarch.delivery.hostconnection.HostSurvey;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.platform.gen.CaBundleInfoDto;
import dev.myriarch.platform.gen.CaCertificateInfoDto;
import dev.myriarch.platform.gen.ConnectionOverviewDto;
import dev.myriarch.platform.gen.DependencyCountsDto;
import dev.myriarch.platform.gen.DependencyDto;
import dev.myriarch.platform.gen.FleetConnectionDto;
import dev.myriarch.platform.gen.HostDependenciesDto;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Counts all hosts of a survey, and keeps the most urgent ones. Confined to one request. */
final class ConnectionOverviews {
    private final int limit;
    private final Counts url = new Counts();
    private final Counts caBundle = new Counts();
    private final Counts token = new Counts();
    private final TreeSet<HostSurvey.Entry> listed =
            new TreeSet<>(
                    Comparator.comparing(HostSurvey.Entry::state)
                            .thenComparing(each -> each.agent().description().hostName())
                            .thenComparing(each -> each.agent().id().uuid()));
    private long hosts;
    private long notCurrent;

    private static final class Counts {
        private final Map<Dependency.State, Long> byState = new EnumMap<>(Dependency.State.class);

        void add(Dependency dependency) {
            byState.merge(dependency.state(), 1L, Long::sum);
        }

        DependencyCountsDto body() {
            return new DependencyCountsDto(
                    byState.getOrDefault(Dependency.State.CURRENT, 0L),
                    byState.getOrDefault(Dependency.State.OLD, 0L),
                    byState.getOrDefault(Dependency.State.UNKNOWN, 0L));
        }
    }

    ConnectionOverviews(int limit) {
        this.limit = limit;
    }

    void add(HostSurvey.Entry host) {
        hosts++;
        url.add(host.url());
        caBundle.add(host.caBundle());
        token.add(host.token());
        if (host.state() == Dependency.State.OLD || host.state() == Dependency.State.UNKNOWN) {
            notCurrent++;
            listed.add(host);
            if (listed.size() > limit) {
                listed.removeLast();
            }
        }
    }

    ConnectionOverviewDto body(ConnectionValues values, Map<String, ConnectionRequest> requests) {
        return ConnectionOverviewDto.withEndpoint(values.wantedEndpoint())
                .hasUrl(values.endpoint().isPresent())
                .bundle(values.caBundle().map(ConnectionOverviews::bundle))
                .bundleProblem(values.caProblem())
                .requests(
                        requests.entrySet().stream()
                                .map(each ->
                                        new FleetConnectionDto(
                                                each.getKey(),
                                                each.getValue().version(),
                                                each.getValue().description(),
                                                each.getValue().author().reason(),
                                                each.getValue().author().at()))
                                .toList())
                .hosts(hosts)
                .url(url.body())
                .caBundle(caBundle.body())
                .token(token.body())
                .items(listed.stream().map(ConnectionOverviews::host).toList())
                .total(notCurrent);
    }

    static CaBundleInfoDto bundle(CaBundle bundle) {
        return new CaBundleInfoDto(
                bundle.fingerprint(),
                bundle.certificates().stream()
                        .map(each ->
                                new CaCertificateInfoDto(
                                        each.getSubjectX500Principal().getName(),
                                        each.getNotAfter().toInstant()))
                        .toList());
    }

    private static HostDependenciesDto host(HostSurvey.Entry host) {
        return HostDependenciesDto.withAgentId(host.agent().id().uuid())
                .hostName(host.agent().description().hostName())
                .fleet(host.fleet())
                .online(host.agent().connection().online())
                .canChange(host.canChange())
                .url(dependency(host.url()))
                .caBundle(dependency(host.caBundle()))
                .token(dependency(host.token()));
    }

    private static DependencyDto dependency(Dependency dependency) {
        return new DependencyDto(
                dependency.state().text(),
                Optional.of(dependency.detail()).filter(text -> !text.isEmpty()));
    }
}
