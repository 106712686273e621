namespace Actors.Silo.Tests.Storage;

public sealed class FolderFileStoreTests : FileStoreConformance<SqliteHarness>;
