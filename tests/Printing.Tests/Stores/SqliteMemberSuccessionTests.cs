namespace Actors.Printing.Tests.Stores;

public sealed class SqliteMemberSuccessionTests : MemberSuccessionConformance<SqliteHarness>;
