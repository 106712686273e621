namespace Actors.Printing.Tests.Stores;

public sealed class SqliteExpiredFilesTests : ExpiredFilesConformance<SqliteHarness>;
