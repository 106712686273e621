namespace Actors.Api.Hosting;

/// <summary>Adds a module's information to the public response of /readyz. It does not affect readiness.</summary>
public interface IReadinessDetail
{
    Task<ReadinessResponse> AddToAsync(ReadinessResponse response);
}
