namespace Actors.Silo.Tests.Storage;

public sealed class SqliteGuestStoreTests : GuestStoreConformance<SqliteHarness>;
