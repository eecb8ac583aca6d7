package dev.myriarch.delivery.install;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Ways in which a server that is broken or hostile changes a good plan. Every reader of plans has
 * to refuse each of them: {@link InstallPlanFormat#parse} and both installers.
 */
public final class BrokenPlans {
    private BrokenPlans() {}

    /**
     * @param plan a good one
     * @return its broken forms by what is wrong
     */
    public static Map<String, byte[]> of(String plan) {
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put("nothing", "");
        texts.put("an empty line", plan + "\n");
        texts.put("a cut last line", plan.substring(0, plan.length() - 1));
        texts.put("a format of the future", plan.replace("format=1\n", "format=2\n"));
        texts.put("no format", plan.replace("format=1\n", ""));
        texts.put("the format at the end", plan.replace("format=1\n", "") + "format=1\n");
        texts.put("an unknown key", plan + "run=true\n");
        texts.put("a key in capitals", plan.replace("fleet=", "FLEET="));
        texts.put("a key with a space", plan.replace("fleet=", " fleet="));
        texts.put("a key twice", plan + "updater.install=true\n");
        texts.put("a key that is missing", plan.replaceFirst("fleet=.*\n", ""));
        texts.put("a line without a value", plan.replaceFirst("fleet=.*\n", "fleet\n"));
        texts.put("an empty value", plan.replaceFirst("fleet=.*\n", "fleet=\n"));
        texts.put("a comment", plan + "# all is well\n");
        texts.put("line ends of Windows", plan.replace("\n", "\r\n"));
        texts.put("a command in a value", changed(plan, "fleet", "edge$(reboot)"));
        texts.put("a quote in a value", changed(plan, "fleet", "edge'"));
        texts.put("a space in a value", changed(plan, "fleet", "edge west"));
        texts.put("a letter that is none of ASCII", changed(plan, "fleet", "\u00e9dge"));
        texts.put("a version that is a path", changed(plan, "collector.version", "../../tmp"));
        texts.put("a version with two numbers", changed(plan, "collector.version", "0.162"));
        texts.put("a truth in capitals", changed(plan, "updater.install", "TRUE"));
        texts.put(
                "a file of the host",
                changed(plan, "collector.url", "file:///etc/otelcol-contrib.tar.gz"));
        texts.put(
                "a URL with a name and a password",
                plan.replaceFirst("collector.url=(https?)://", "collector.url=$1://a:b@"));
        texts.put("a URL with a query", plan.replaceFirst("(collector.url=[^\n]*)\n", "$1?a=b\n"));
        texts.put(
                "a URL with a way up",
                plan.replaceFirst("(collector.url=[^\n]*)/content/", "$1/content/../"));
        texts.put("a grant that is an option", changed(plan, "collector.grant", "--insecure"));
        texts.put("more lines than a plan has", plan + "updater.install=true\n".repeat(64));
        texts.put(
                "more bytes than a plan has",
                changed(
                        plan,
                        "collector.grant",
                        "myrd_" + "a".repeat(InstallPlanFormat.MOST_BYTES)));
        Map<String, byte[]> plans = new LinkedHashMap<>();
        texts.forEach((name, text) -> plans.put(name, text.getBytes(StandardCharsets.UTF_8)));
        byte[] zero = plan.getBytes(StandardCharsets.UTF_8);
        zero[plan.indexOf("fleet=") + "fleet=".length()] = 0;
        plans.put("a zero byte", zero);
        return plans;
    }

    /** A plan with another value of one key. */
    public static String changed(String plan, String key, String value) {
        int start = plan.indexOf("\n" + key + "=") + 1;
        return plan.substring(0, start)
                + key
                + "="
                + value
                + plan.substring(plan.indexOf('\n', start));
    }
}
