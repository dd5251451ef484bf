using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Trading.Grains.Journal;

/// <summary>
/// A cache that lets read models share one decoded instance of a large event, instead of each holding a copy. Entries
/// are weak references keyed by a hash of the whole JSON, so an erased or masked event never resolves to the full
/// event.
/// </summary>
internal sealed class DecodedEventCache<TEvent>(Func<byte[], TEvent> decode) where TEvent : class
{
    private const int MinimumBytes = 1024;
    private const int Slots = 32_768;

    private Entry?[]? _entries;

    public TEvent Decode(byte[] json)
    {
        if (json.Length < MinimumBytes)
        {
            return decode(json);
        }

        var key = SHA256.HashData(json);
        ref var slot = ref (_entries ??= new Entry?[Slots])[MemoryMarshal.Read<uint>(key) % Slots];
        if (slot is { } entry && key.AsSpan().SequenceEqual(entry.Key) && entry.Event.TryGetTarget(out var shared))
        {
            return shared;
        }

        // No lock is needed: at worst, racing threads decode the event twice.
        var decoded = decode(json);
        slot = new Entry(key, new WeakReference<TEvent>(decoded));
        return decoded;
    }

    private sealed record Entry(byte[] Key, WeakReference<TEvent> Event);
}
