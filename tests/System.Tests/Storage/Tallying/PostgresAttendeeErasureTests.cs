using Actors.Silo.Tests.Tallying;

namespace Actors.SystemTests.Storage;

public sealed class PostgresAttendeeErasureTests : AttendeeErasureConformance<PostgresHarness>;
