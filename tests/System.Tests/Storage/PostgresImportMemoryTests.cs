using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresImportMemoryTests : ImportMemoryConformance<PostgresHarness>;
