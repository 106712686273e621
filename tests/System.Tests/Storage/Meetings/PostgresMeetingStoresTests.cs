using Actors.Meetings.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresMeetingStoresTests : MeetingStoresConformance<PostgresHarness>;
