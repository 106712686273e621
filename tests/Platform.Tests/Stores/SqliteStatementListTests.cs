namespace Actors.Platform.Tests.Stores;

public sealed class SqliteStatementListTests : StatementListConformance<SqliteHarness>;
