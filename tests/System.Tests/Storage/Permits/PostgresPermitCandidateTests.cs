using Actors.Permits.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresPermitCandidateTests : PermitCandidateConformance<PostgresHarness>;
