namespace Actors.Platform.Tests.Stores;

public sealed class SqliteAuditLogTests : AuditLogConformance<SqliteHarness>;
