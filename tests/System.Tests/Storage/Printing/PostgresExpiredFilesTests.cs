using Actors.Silo.Tests.Storage;

namespace Actors.SystemTests.Storage;

public sealed class PostgresExpiredFilesTests : ExpiredFilesConformance<PostgresHarness>;
