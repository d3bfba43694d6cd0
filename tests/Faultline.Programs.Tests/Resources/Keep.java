// Allocates 400 MB in steps, and keeps as many MB as its argument says.
public class Keep {
    public static void main(String[] arguments) throws InterruptedException {
        var kept = new byte[Integer.parseInt(arguments[0])][];
        for (int i = 0; i < 400; i++) {
            kept[i % kept.length] = new byte[1 << 20];
            Thread.sleep(10);
        }
        System.out.println("done with a heap of " + (Runtime.getRuntime().maxMemory() >> 20) + " MiB");
    }
}
