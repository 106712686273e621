namespace Actors.Api.StaffConsole.Components;

/// <summary>Keeps a form that saves several fields from undoing a change that was made while it was open.</summary>
/// <remarks>The check is not atomic with the save. It covers the minutes for which a person has a form open.</remarks>
/// <param name="shown">The stored record with which the form was filled.</param>
/// <param name="selectFields">Selects the values that the form overwrites. They are compared as JSON.</param>
public sealed class EditGuard<T>(T shown, Func<T, object?> selectFields)
{
    private string _expected = JsonSerializer.Serialize(selectFields(shown));

    /// <exception cref="ProblemException">The stored values are no longer those that the form started from.</exception>
    public void EnsureUnchanged(T current)
    {
        if (JsonSerializer.Serialize(selectFields(current)) != _expected)
        {
            throw Form.CreateOutdatedException();
        }
    }

    /// <summary>Accepts the form's own change, for a form that stays open after saving.</summary>
    public void Accept(T saved) => _expected = JsonSerializer.Serialize(selectFields(saved));
}
