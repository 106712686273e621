namespace Actors.Platform.Tests.Stores;

public sealed class FolderFileStoreTests : FileStoreConformance<SqliteHarness>;
