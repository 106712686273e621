namespace Actors.Silo.Tests.Storage;

public sealed class SqliteKeptFilesTests : KeptFilesConformance<SqliteHarness>;
