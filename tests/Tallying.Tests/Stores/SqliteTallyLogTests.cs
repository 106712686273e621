using Actors.Silo.Tests.Storage;

namespace Actors.Silo.Tests.Tallying;

public sealed class SqliteTallyLogTests : TallyLogConformance<SqliteHarness>;
