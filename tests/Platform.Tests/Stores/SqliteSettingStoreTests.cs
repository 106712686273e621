namespace Actors.Silo.Tests.Storage;

public sealed class SqliteSettingStoreTests : SettingStoreConformance<SqliteHarness>;
