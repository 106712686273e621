namespace Actors.Silo.Tests.Storage;

public sealed class SqliteWebhookTests : WebhookConformance<SqliteHarness>;
