namespace Actors.Migrations.Tests.Steps;

public sealed class RefusedErasureStepTests
{
    [Theory]
    [InlineData(1, 0, true)]
    [InlineData(1, 9, true)]
    [InlineData(2, 9, true)]
    [InlineData(2, 0, false)]
    public void PendingErasure_OfAnAdministrator_IsRefusedIfSheIsOrWasTheOnlyOne(
        int admins,
        int attempts,
        bool isRefused
    )
    {
        using var old = new OldDatabase("3.0/410-platform-refused-erasures");
        for (var number = 0; number < admins; number++)
        {
            old.Data.Execute(
                """
                INSERT INTO staff_account
                  (id, email, email_key, name, name_key, roles, is_admin, admin_until, password_hash, stamp, created_at,
                   invited_at)
                VALUES (@id, @id, @id, '', '', '[]', TRUE, 0, 'hash', '', 0, 0)
                """,
                new { id = $"staff-{number}" }
            );
        }

        old.Data.Execute(
            """
            INSERT INTO erasure (kind, fingerprint, record_id, requested_at, attempts)
            VALUES ('staff-account', 'f', 'staff-0', 1, @attempts)
            """,
            new { attempts }
        );

        old.RunStep();

        Assert.Equal(isRefused ? 1 : 0, old.Data.Scalar<long>("SELECT count(completed_at) FROM erasure"));
    }
}
