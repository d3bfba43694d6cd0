import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.Executors;

/** A server that takes a minute for each greeting, and three clients. */
public class Greeter {
    public static void main(String[] arguments) throws Exception {
        var server = new ServerSocket(7000);
        var threads = Executors.newCachedThreadPool();
        for (int i = 0; i < 3; i++) {
            threads.submit(() -> {
                try (var client = server.accept()) {
                    Thread.sleep(60_000);
                    client.getOutputStream().write("hello".getBytes());
                }
                return null;
            });
            threads.submit(() -> {
                try (var client = new Socket("127.0.0.1", 7000)) {
                    var text = new String(client.getInputStream().readAllBytes());
                    System.out.println(text + " " + Instant.now() + " " + UUID.randomUUID() + " " + new Object().hashCode());
                }
                return null;
            });
        }
        threads.shutdown();
    }
}
