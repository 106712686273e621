namespace Actors.ApiKit;

/// <summary>A module's part of <see cref="PersonalDataCatalog"/> and of <see cref="MarkerScenario"/>.</summary>
internal abstract class ModulePersonalData
{
    /// <summary>The types of the events that the scenario causes, once for each user.</summary>
    public virtual string[] WebhookEvents => [];

    public virtual StorageDeclaration[] Tables => [];

    public virtual StorageDeclaration[] GrainStates => [];

    public virtual string[] GetSiloSettings(MarkerScenario scenario) => [];

    /// <summary>Plants markers that the scenario's own steps do not. Tickets and notification users exist by then.</summary>
    public virtual Task PlantAsync(MarkerScenario scenario, Func<Task<StoredData>> readAsync) => Task.CompletedTask;

    /// <summary>Ends what would count as use for ever.</summary>
    public virtual Task StopActivityAsync(MarkerScenario scenario) => Task.CompletedTask;
}
