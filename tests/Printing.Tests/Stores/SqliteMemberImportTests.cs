namespace Actors.Printing.Tests.Stores;

public sealed class SqliteMemberImportTests : MemberImportConformance<SqliteHarness>;
