namespace Actors.Platform.Tests.Stores;

public sealed class SqliteWebhookTests : WebhookConformance<SqliteHarness>;
