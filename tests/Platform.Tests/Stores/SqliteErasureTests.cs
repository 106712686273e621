using Actors.Silo.Tests.Storage;

namespace Actors.Silo.Tests.Privacy;

public sealed class SqliteErasureTests : ErasureConformance<SqliteHarness>;
