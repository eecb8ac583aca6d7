package dev.myriarch.updater.agent;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.proto.DownloadableFile;
import dev.myriarch.lib.proto.Header;
import dev.myriarch.lib.proto.PackageAvailable;
import dev.myriarch.lib.proto.PackageType;
import dev.myriarch.lib.proto.PackagesAvailable;
import dev.myriarch.updater.install.OfferedPackage;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a server offered last, without what is needed only once.
 *
 * @param all hash of the whole set, by which the server knows whether its offer has arrived
 * @param collector the one package that is taken
 * @param unsupported others, by name
 */
public record Offered(ByteString all, Optional<Item> collector, Map<String, Item> unsupported) {
    static final Offered NOTHING = new Offered(ByteString.EMPTY, Optional.empty(), Map.of());

    /** The package without a name is the collector. */
    static final String COLLECTOR = "";

    private static final int MOST = 20;
    private static final HexFormat HEX = HexFormat.of();

    public Offered {
        unsupported = Map.copyOf(unsupported);
    }

    /**
     * @param version as offered, with a leading v
     * @param hash of the package, which is not that of its file
     */
    public record Item(String version, ByteString hash) {
        public Item {
            version = OfferedPackage.boundedVersion(version);
        }
    }

    static Offered of(PackagesAvailable offer) {
        Map<String, Item> unsupported = new TreeMap<>();
        offer.getPackagesMap()
                .forEach((name, each) -> {
                    if (!isCollector(name, each) && unsupported.size() < MOST) {
                        unsupported.put(name, new Item(each.getVersion(), each.getHash()));
                    }
                });
        return new Offered(
                offer.getAllPackagesHash(),
                collector(offer).map(each -> new Item(each.getVersion(), each.getHash())),
                unsupported);
    }

    private static boolean isCollector(String name, PackageAvailable offered) {
        return name.equals(COLLECTOR) && offered.getType() == PackageType.PackageType_TopLevel;
    }

    private static Optional<PackageAvailable> collector(PackagesAvailable offer) {
        return Optional.ofNullable(offer.getPackagesMap().get(COLLECTOR))
                .filter(each -> isCollector(COLLECTOR, each));
    }

    /** What the installer is told of the collector. */
    static Optional<OfferedPackage> installation(PackagesAvailable offer) {
        return collector(offer)
                .map(each -> {
                    DownloadableFile file = each.getFile();
                    Map<String, Secret> headers = new LinkedHashMap<>();
                    for (Header header : file.getHeaders().getHeadersList()) {
                        headers.put(header.getKey(), new Secret(header.getValue()));
                    }
                    return new OfferedPackage(
                            each.getVersion(),
                            file.getDownloadUrl(),
                            headers,
                            HEX.formatHex(file.getContentHash().toByteArray()),
                            file.getSignature().toStringUtf8());
                });
    }
}
