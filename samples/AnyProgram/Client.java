import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;

/** Writes and reads the value, and prints what happened: javac Client.java, then java Client http://n1:8000 c1 random */
public class Client {
    static final long START = 1000 * Long.parseLong(System.getenv("FAULTLINE_START")); // The start of the run.

    /** Values are JSON. */
    static void print(String type, String f, String value) {
        System.out.println("{\"type\": \"" + type + "\", \"f\": \"" + f + "\", \"value\": " + value + "}");
    }

    static void ask(String server, String f, String value) {
        print("invoke", f, value);
        try {
            var request = (HttpURLConnection) URI.create(server).toURL().openConnection();
            request.setConnectTimeout(2000);
            request.setReadTimeout(2000);
            if (value != null) {
                request.setDoOutput(true);
                request.setFixedLengthStreamingMode(value.length()); // Otherwise Java may send a write twice.
                request.getOutputStream().write(value.getBytes());
            }
            var answer = new String(request.getInputStream().readAllBytes());
            if (!answer.matches("null|\".+\"")) throw new IOException("the answer ends in the middle");
            print("ok", f, value != null ? value : answer);
        } catch (IOException error) { // A write may still take effect.
            print("info", f, value);
        }
    }

    public static void main(String[] arguments) throws InterruptedException {
        String server = arguments[0], client = arguments[1], script = arguments[2];
        for (int number = 0; script.equals("random"); number++) {
            ask(server, "read", null);
            ask(server, "write", "\"" + client + "-" + number + "\"");
            Thread.sleep(200 + (long) (800 * Math.random()));
        }

        // From `faultline shrink`, such as "4s c1 write, 7.5s c2 read", or "none".
        var steps = script.split(", *");
        for (int number = 0; number < steps.length; number++) {
            var words = steps[number].split(" ");
            if (words.length < 3 || !words[1].equals(client)) continue;
            var moment = START + (long) (1000 * Double.parseDouble(words[0].replace("s", "")));
            Thread.sleep(Math.max(0, moment - System.currentTimeMillis()));
            ask(server, words[2], words[2].equals("write") ? "\"" + client + "-" + number + "\"" : null);
        }
    }
}
