namespace Actors.Printing.Tests.Stores;

public sealed class SqliteMailboxStartTests : MailboxStartConformance<SqliteHarness>;
