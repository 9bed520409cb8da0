import type { ReactNode } from 'react';
import { siteUrl } from '../hosting.ts';
import { LanguageMenu } from '../language/menu.tsx';
import { Logo } from './icon.tsx';
import { ThemeButton } from './theme.tsx';

/** The header of the pages that show no run. */
export function SiteHeader({ children }: { readonly children?: ReactNode }) {
  return (
    <header className="top">
      <a className="home" href={siteUrl('index.html')}>
        <Logo />
        Peerscope
      </a>
      {children ?? <span className="spacer" />}
      <LanguageMenu />
      <ThemeButton />
    </header>
  );
}
