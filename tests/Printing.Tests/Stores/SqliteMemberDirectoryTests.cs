namespace Actors.Silo.Tests.Storage;

public sealed class SqliteMemberDirectoryTests : MemberDirectoryConformance<SqliteHarness>;
