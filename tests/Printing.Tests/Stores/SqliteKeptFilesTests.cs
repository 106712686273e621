namespace Actors.Printing.Tests.Stores;

public sealed class SqliteKeptFilesTests : KeptFilesConformance<SqliteHarness>;
