namespace Actors.Printing.Tests.Stores;

public sealed class SqliteMemberDirectoryTests : MemberDirectoryConformance<SqliteHarness>;
