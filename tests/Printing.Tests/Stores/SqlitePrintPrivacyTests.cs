namespace Actors.Printing.Tests.Stores;

public sealed class SqlitePrintPrivacyTests : PrintPrivacyConformance<SqliteHarness>;
