using Actors.Mail;

namespace Actors.Organisations;

/// <summary>
/// Stores the organisation's settings. The profile, the logo, the mail server and each module have a row of their own,
/// so saving one never overwrites a concurrent change to another.
/// </summary>
public sealed class OrganisationStore(Tables tables, SecretCipher cipher)
{
    /// <summary>Published when a setting changes.</summary>
    public const string SignalName = "organisation";

    internal const string DetailsRow = "profile";

    private const string LogoRow = "logo";
    private const string MailServerRow = "mail-server";
    private const string PublicUrlRow = "public-url";
    private const string DisabledRowPrefix = "disabled-";

    /// <summary>Returns <see cref="StoredOrganisation.Version"/> without reading any value.</summary>
    public async Task<string> ReadVersionAsync(CancellationToken cancellationToken) =>
        string.Concat<string>(
            await tables.ListAsync<string>(
                "SELECT version FROM organisation_setting ORDER BY name",
                parameters: null,
                cancellationToken
            )
        );

    public async Task<StoredOrganisation> ReadAsync(CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<SettingRow>(
            "SELECT name, version, secret, value FROM organisation_setting ORDER BY name",
            parameters: null,
            cancellationToken
        );
        var byName = rows.ToDictionary(row => row.Name);
        var disabledModules = rows.Where(row => row.Name.StartsWith(DisabledRowPrefix, StringComparison.Ordinal))
            .Select(row => new ProductModule(row.Name[DisabledRowPrefix.Length..]));
        return new StoredOrganisation(
            string.Concat(rows.Select(row => row.Version)),
            byName.TryGetValue(DetailsRow, out var details)
                ? JsonSerializer.Deserialize<OrganisationDetails>(details.Value)!
                : new OrganisationDetails(),
            [.. disabledModules],
            byName.TryGetValue(LogoRow, out var logo) ? OrganisationLogo.FromPng(logo.Value) : null,
            byName.TryGetValue(MailServerRow, out var server) ? ToMailServer(server) : null
        )
        {
            PublicUrl = byName.TryGetValue(PublicUrlRow, out var url) ? Encoding.UTF8.GetString(url.Value) : null,
        };
    }

    public Task SaveDetailsAsync(OrganisationDetails details, CancellationToken cancellationToken) =>
        WriteAsync(DetailsRow, JsonSerializer.SerializeToUtf8Bytes(details), secret: null, cancellationToken);

    /// <summary>Replaces the logo, or removes it if <paramref name="png"/> is null.</summary>
    public Task SaveLogoAsync(byte[]? png, CancellationToken cancellationToken) =>
        png is null
            ? DeleteAsync(LogoRow, cancellationToken)
            : WriteAsync(LogoRow, png, secret: null, cancellationToken);

    /// <summary>Replaces the public address, or removes it if <paramref name="address"/> is null.</summary>
    public Task SavePublicUrlAsync(string? address, CancellationToken cancellationToken) =>
        address is null
            ? DeleteAsync(PublicUrlRow, cancellationToken)
            : WriteAsync(PublicUrlRow, Encoding.UTF8.GetBytes(address), secret: null, cancellationToken);

    public Task SaveModuleAsync(ProductModule productModule, bool isEnabled, CancellationToken cancellationToken) =>
        isEnabled
            ? DeleteAsync(GetDisabledRow(productModule), cancellationToken)
            : WriteAsync(GetDisabledRow(productModule), [1], secret: null, cancellationToken);

    /// <summary>Replaces the mail server, or removes it if <paramref name="server"/> is null.</summary>
    public Task SaveMailServerAsync(MailServerSettings? server, CancellationToken cancellationToken)
    {
        if (server is null)
        {
            return DeleteAsync(MailServerRow, cancellationToken);
        }

        var secret = server.Password is null ? null : cipher.Protect(SecretColumns.MailPassword, server.Password);
        var value = JsonSerializer.SerializeToUtf8Bytes(server with { Password = null });
        return WriteAsync(MailServerRow, value, secret, cancellationToken);
    }

    private static string GetDisabledRow(ProductModule productModule) => DisabledRowPrefix + productModule.Name;

    private MailServerSettings ToMailServer(SettingRow row) =>
        JsonSerializer.Deserialize<MailServerSettings>(row.Value)! with
        {
            Password = row.Secret is null ? null : cipher.Unprotect(SecretColumns.MailPassword, row.Secret),
        };

    // The version is random, because a counter would repeat after a row is deleted or a backup is restored.
    private async Task WriteAsync(string name, byte[] value, string? secret, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [SignalName],
            """
            INSERT INTO organisation_setting (name, version, secret, value) VALUES (@name, @version, @secret, @value)
            ON CONFLICT (name) DO UPDATE
            SET version = excluded.version, secret = excluded.secret, value = excluded.value
            """,
            new
            {
                name,
                version = Guid.NewGuid().ToString("N"),
                secret,
                value,
            },
            cancellationToken
        );

    private async Task DeleteAsync(string name, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [SignalName],
            "DELETE FROM organisation_setting WHERE name = @name",
            new { name },
            cancellationToken
        );

    private sealed record SettingRow(string Name, string Version, string? Secret, byte[] Value);
}
