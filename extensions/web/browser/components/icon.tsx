/** An icon: one path in a square of 18 units. */
export function Icon({ d, isFilled = false }: { readonly d: string; readonly isFilled?: boolean }) {
  return (
    <svg viewBox="0 0 18 18" width="18" height="18" aria-hidden="true" className={isFilled ? 'icon filled' : 'icon'}>
      <path d={d} />
    </svg>
  );
}

export function Logo() {
  return (
    <svg viewBox="0 0 24 24" width="24" height="24" aria-hidden="true" className="logo">
      <path d="M5,8A9,9 0 0 1 19,6M19,16A9,9 0 0 1 5,18M6,16L18,8" />
      <circle cx="5.5" cy="16.5" r="3" />
      <circle cx="18.5" cy="7.5" r="3" />
    </svg>
  );
}
