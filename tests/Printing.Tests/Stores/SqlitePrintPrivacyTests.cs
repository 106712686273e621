namespace Actors.Silo.Tests.Storage;

public sealed class SqlitePrintPrivacyTests : PrintPrivacyConformance<SqliteHarness>;
