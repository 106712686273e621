namespace Actors.Printing.Tests.Stores;

public sealed class SqliteRefundTests : RefundConformance<SqliteHarness>;
