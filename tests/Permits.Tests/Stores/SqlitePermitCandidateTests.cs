namespace Actors.Permits.Tests.Stores;

public sealed class SqlitePermitCandidateTests : PermitCandidateConformance<SqliteHarness>;
