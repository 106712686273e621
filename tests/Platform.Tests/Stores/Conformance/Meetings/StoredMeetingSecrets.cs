namespace Actors.Platform.Tests.Stores;

internal sealed class StoredMeetingSecrets : ModuleSecrets
{
    private static readonly BbbServerOptions s_bbb = new()
    {
        Url = new("https://bbb.example.org/"),
        Secret = SecretsConformance.Marker,
    };

    public override SecretSetting[] Keys => [MeetingSecrets.KeySetting];

    public override string[] StateNames => ["meeting"];

    public override async Task PlantAsync(IServiceProvider services, CancellationToken cancellationToken) =>
        await services.GetRequiredService<BbbServerStore>().AddAsync(new("one", Pool: null, s_bbb), cancellationToken);

    public override async Task AssertReadableAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        var servers = services.GetRequiredService<BbbServerStore>();
        Assert.Equal(
            SecretsConformance.Marker,
            Assert.Single(await servers.ListAsync(cancellationToken)).Settings.Secret
        );
        Assert.True(await servers.AddAsync(new("one", Pool: null, s_bbb), cancellationToken));
    }
}
