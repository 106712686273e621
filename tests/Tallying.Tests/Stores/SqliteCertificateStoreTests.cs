namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteCertificateStoreTests : CertificateStoreConformance<SqliteHarness>;
