namespace Actors.Platform.Tests.Stores;

/// <summary>Where a module stores secrets, for <see cref="SecretsConformance"/>.</summary>
internal abstract class ModuleSecrets
{
    public virtual SecretSetting[] Keys => [];

    /// <summary>The grain states that must be encrypted.</summary>
    public virtual string[] StateNames => [];

    public virtual Task PlantAsync(IServiceProvider services, CancellationToken cancellationToken) =>
        Task.CompletedTask;

    public virtual Task AssertReadableAsync(IServiceProvider services, CancellationToken cancellationToken) =>
        Task.CompletedTask;
}
