package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static org.assertj.core.api.Assertions.assertThat;

/** Upgrades an installation that the last release's deb and its init have set up. */
final class PackageUpgradeTasks implements HostTasks {
    /** The name under which scripts/checks/hosts provides that deb. */
    private static final String RELEASED = "released";

    @Override
    public void run(HostLab lab) throws Exception {
        PackageLab company = new PackageLab(lab);
        PackagedServer server = new PackagedServer(company.bootServer(), company);
        Machine machine = server.machine();
        machine.write(
                "/etc/systemd/system/myriarchd.service.d/mirror.conf",
                """
                [Service]
                Environment=MYRIARCH_ARTIFACTS_SOURCE_BASE_URL=%s
                Environment=MYRIARCH_ARTIFACTS_ALLOW_INSECURE_SOURCE=true
                Environment=MYRIARCH_ARTIFACTS_VERIFY_TRUSTED_ROOT_FILE=/check/root.json
                Environment=MYRIARCH_RELEASES_FIXTURE_DIR=/check/releases
                """
                        .formatted(lab.mirrorUrl()));
        server.install(RELEASED);
        server.initWithOptions(
                "--skip-release-check --private-ca --git-ca-file " + PackageLab.COMPANY_CA);
        upgradeWithHost(server, company);
        assertThat(machine.run("myriarchd init"))
                .contains("loaded by the service")
                .doesNotContain("WARNING");
        machine.kill();
        machine.start();
        server.awaitReady();
        passed("the old settings pass the new check, and the server starts at boot");
    }

    private static void upgradeWithHost(PackagedServer server, PackageLab company)
            throws Exception {
        server.start();
        server.pushFirstFleet();
        Machine host = company.bootHost("web-1");
        server.installHost(host);
        NumberedRecords records = new NumberedRecords(host, company.logs());
        records.start();
        records.requireNoLoss();
        String supervisor = host.mainPid("otelcol-supervisor");
        passed("the last release's package runs a server and a host");

        server.upgrade(PackageLab.NEW);

        server.commitAndUndo(host);
        records.requireNoLoss();
        assertThat(host.mainPid("otelcol-supervisor")).isEqualTo(supervisor);
        passed("the host needs no change, and loses no record");
    }
}
