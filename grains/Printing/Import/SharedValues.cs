namespace Actors.Printing;

/// <summary>Keeps one instance of equal values, such as the terms that thousands of members have in common.</summary>
internal sealed class SharedValues<T>
    where T : class
{
    private readonly HashSet<T> _values = [];

    public T Get(T value)
    {
        if (_values.TryGetValue(value, out var shared))
        {
            return shared;
        }

        _values.Add(value);
        return value;
    }
}
