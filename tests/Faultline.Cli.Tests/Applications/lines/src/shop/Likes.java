package shop;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import javax.servlet.http.HttpServlet;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.servlet.ServletHandler;

/** A servlet in Jetty, with HikariCP and JDBC. */
public class Likes extends HttpServlet {
    private static final HikariDataSource POOL = new HikariDataSource();

    public static void main(String[] arguments) throws Exception {
        POOL.setJdbcUrl("jdbc:postgresql://db/postgres?user=postgres&sslmode=disable");
        POOL.setMaximumPoolSize(2);
        var handler = new ServletHandler();
        handler.addServletWithMapping(Likes.class, "/likes");
        var server = new Server(8000);
        server.setHandler(handler);
        server.start();
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("application/json");
        try (var connection = POOL.getConnection()) {
            if (request.getMethod().equals("POST")) {
                like(connection);
                response.getWriter().print("{}");
            } else {
                response.getWriter().print("{\"total\": " + total(connection) + "}");
            }
        } catch (SQLException error) {
            throw new IOException(error);
        }
    }

    private static void like(Connection connection) throws SQLException {
        var total = total(connection); // READ
        connection.createStatement().execute("UPDATE likes SET total = " + (total + 1)); // WRITE
    }

    private static int total(Connection connection) throws SQLException {
        var rows = connection.createStatement().executeQuery("SELECT total FROM likes");
        rows.next();
        return rows.getInt(1);
    }
}
