using Actors.Printing.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresMemberSuccessionTests : MemberSuccessionConformance<PostgresHarness>;
