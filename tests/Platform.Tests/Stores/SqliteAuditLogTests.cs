namespace Actors.Silo.Tests.Storage;

public sealed class SqliteAuditLogTests : AuditLogConformance<SqliteHarness>;
