namespace Actors.Printing.Tests.Stores;

public sealed class SqliteMemberTermsTests : MemberTermsConformance<SqliteHarness>;
