namespace Actors.Meetings;

internal static class MeetingServiceCollectionExtensions
{
    /// <summary>The watch over the servers, in a silo; options, storage and the servers' API come from the host.</summary>
    public static IServiceCollection AddMeetings(this IServiceCollection services)
    {
        services.TryAddSingleton<BbbServers>();
        return services.AddSingleton<MeetingInstruments>().AddHostedService<ServerWatch>();
    }

    /// <summary>What silos and servers have in common: the servers' API and invitations by mail.</summary>
    public static IServiceCollection AddConferences(this IServiceCollection services) =>
        services
            .AddSingleton<MeetingSecrets>()
            .AddSingleton<BbbServers>()
            .AddSingleton<BbbHttp>()
            .AddSingleton<BbbCheck>()
            .AddSingleton<IBbbApi, BbbClient>()
            .AddSingleton<Invitations>();
}

/// <summary>Derives by HMAC-SHA-256 (RFC 2104) from a key that lies in the database, so that every process derives the same.</summary>
internal sealed class MeetingSecrets(SettingStore settings)
{
    private const int SecretBytes = 16;

    private byte[]? _key;

    /// <returns>32 lower-case hexadecimal digits.</returns>
    /// <exception cref="IOException">The key cannot be read.</exception>
    public async ValueTask<string> DeriveAsync(string purpose, Guid meeting, CancellationToken cancellationToken) =>
        Convert.ToHexStringLower(
            (await HashAsync($"{purpose}\n{meeting:D}", cancellationToken)).AsSpan(0, SecretBytes)
        );

    /// <exception cref="IOException">The key cannot be read.</exception>
    public async ValueTask<Guid> GuidOfAsync(string slug, string idempotentId, CancellationToken cancellationToken)
    {
        var bytes = (await HashAsync($"guid\n{slug}\n{idempotentId}", cancellationToken)).AsSpan(0, SecretBytes);
        // version 8, of one's own making (RFC 9562, section 5.8)
        bytes[6] = (byte)((bytes[6] & 0x0F) | (8 << 4));
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new Guid(bytes, bigEndian: true);
    }

    private async ValueTask<byte[]> HashAsync(string text, CancellationToken cancellationToken)
    {
        _key ??= await settings.GetOrCreateAsync(
            "meetings-key",
            static () => RandomNumberGenerator.GetBytes(32),
            cancellationToken
        );
        return HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes(text));
    }
}
