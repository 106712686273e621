namespace Actors.Silo.Tests.Storage;

public sealed class SqliteExpiredFilesTests : ExpiredFilesConformance<SqliteHarness>;
