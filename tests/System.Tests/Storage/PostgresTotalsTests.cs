using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresTotalsTests : TotalsConformance<PostgresHarness>;
