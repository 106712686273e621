namespace Actors.Printing.Tests.Stores;

public sealed class SqliteGuestStoreTests : GuestStoreConformance<SqliteHarness>;
