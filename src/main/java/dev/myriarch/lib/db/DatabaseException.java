package dev.myriarch.lib.db;

import dev.myriarch.lib.base.Classified;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** A failed statement; SQLSTATE is read here and nowhere else. */
public final class DatabaseException extends RuntimeException implements Classified {
    /** What a caller may branch on. */
    public enum Kind {
        UNIQUE,
        FOREIGN_KEY,
        CHECK,
        /** 40001 and 40P01: the whole transaction may be repeated. */
        SERIALIZATION,
        TIMEOUT,
        /** The connection is gone, none could be had, or the server takes no changes. */
        CONNECTION,
        /** The server has no disk space, memory or connection left. */
        RESOURCES,
        OTHER
    }

    private final Kind kind;

    public DatabaseException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = Objects.requireNonNull(kind, "kind");
    }

    public static DatabaseException of(SQLException e) {
        return new DatabaseException(
                endsSession(e) ? Kind.CONNECTION : kindOf(e.getSQLState()),
                String.valueOf(e.getMessage()),
                e);
    }

    /** Whatever the reason: the server says that it closes the connection. */
    private static boolean endsSession(SQLException e) {
        return e instanceof PSQLException postgres
                && Optional.ofNullable(postgres.getServerErrorMessage())
                        .map(ServerErrorMessage::getSeverity)
                        .filter(severity -> severity.equals("FATAL") || severity.equals("PANIC"))
                        .isPresent();
    }

    private static Kind kindOf(@Nullable String state) {
        if (state == null) {
            return Kind.OTHER;
        }
        return switch (state) {
            case "23505" -> Kind.UNIQUE;
            case "23503" -> Kind.FOREIGN_KEY;
            case "23514" -> Kind.CHECK;
            case "40001", "40P01" -> Kind.SERIALIZATION;
            case "57014", "55P03" -> Kind.TIMEOUT;
            case "57P01", "57P02", "57P03", "57P05", "25P03" -> Kind.CONNECTION;
            // After a failover the connection may lead to a standby: another one is needed.
            case "25006" -> Kind.CONNECTION;
            default -> kindOfClass(state);
        };
    }

    private static Kind kindOfClass(String state) {
        if (state.startsWith("08")) {
            return Kind.CONNECTION;
        }
        return state.startsWith("53") ? Kind.RESOURCES : Kind.OTHER;
    }

    /** Whether the server refused a value for one of its parameters (22023). */
    boolean refusesParameter() {
        return state().equals("22023");
    }

    /** Whether the role lacks a privilege (42501). */
    boolean lacksPrivilege() {
        return state().equals("42501");
    }

    public boolean isMissingTable() {
        return state().equals("42P01");
    }

    /** Whether the database is a standby, or was made read-only. */
    public boolean isReadOnly() {
        return state().equals("25006");
    }

    /** Whether the server rejected the user or password of a new connection (class 28). */
    public boolean rejectsCredentials() {
        return state().startsWith("28");
    }

    /** The server's SQLSTATE; empty when the failure is the pool's. */
    public String state() {
        return getCause() instanceof SQLException cause
                ? Objects.requireNonNullElse(cause.getSQLState(), "")
                : "";
    }

    @Override
    public Kind kind() {
        return kind;
    }
}
