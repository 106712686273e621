namespace Actors.Platform.Tests.Stores;

public sealed class SqliteSettingStoreTests : SettingStoreConformance<SqliteHarness>;
